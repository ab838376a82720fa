{{- if .Values.secrets.migrator }}
# Nodes have no right to delete, so this job removes the expired records of companies that have a retention period.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ .Release.Name }}-retention
  labels: {{- include "labels" . | nindent 4 }}
spec:
  schedule: "30 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      template:
        spec:
          restartPolicy: Never
          enableServiceLinks: false
          automountServiceAccountToken: false
          securityContext: {{- include "pod-security" . | nindent 12 }}
          {{- with .Values.imagePullSecrets }}
          imagePullSecrets: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.nodeSelector }}
          nodeSelector: {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.tolerations }}
          tolerations: {{- toYaml . | nindent 12 }}
          {{- end }}
          containers:
            - name: retention
              {{- include "image" . | nindent 14 }}
              args: [retention, apply, --database-url-file=/secrets/migrator/url]
              securityContext: {{- include "container-security" . | nindent 16 }}
              volumeMounts:
                - {name: migrator, mountPath: /secrets/migrator}
          volumes:
            - name: migrator
              secret: {secretName: {{ .Values.secrets.migrator }}, defaultMode: 0440}
{{- end }}
